/** The errors that Redis gives before a script can write, by their code. */
export const REJECTIONS = {
  BUSY: "BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.",
  CLUSTERDOWN: "CLUSTERDOWN The cluster is down",
  LOADING: "LOADING Redis is loading the dataset in memory",
  MISCONF: "MISCONF Errors writing to the AOF file: No space left on device",
  NOAUTH: "NOAUTH Authentication required.",
  NOREPLICAS: "NOREPLICAS Not enough good replicas to write.",
  OOM: "OOM command not allowed when used memory > 'maxmemory'.",
  READONLY: "READONLY You can't write against a read only replica.",
};
