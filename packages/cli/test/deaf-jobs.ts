/** Prints its process ID, and does not exit on SIGTERM. */
export const DEAF_COMMAND: readonly string[] = [
  "sh",
  "-c",
  "trap 'echo SIGTERM came first' TERM; echo pid $$; while :; do sleep 0.1; done",
];

/** Prints the IDs of a step in its own process group, an orphan, and a step in its own session. All ignore SIGTERM. */
export const DEAF_JOB = `trap '' TERM; perl -MPOSIX -e 'setsid; exec "sleep", 300' & session=$!
  set -m; env -i sleep 300 & step=$!
  orphan=$(perl -e 'if ($_ = fork) { print } else { close STDOUT; exec "sleep", 300 }')
  echo $step $orphan $session; wait`;
