/** A running server: a local process or a container. */
export interface ServerProgram {
  /** Undefined if the server is a container. */
  readonly pid: number | undefined;
  /** False after the program has ended for any reason. */
  readonly alive: boolean;
  hang(): Promise<void>;
  resume(): Promise<void>;
  /** Ends the program, even if it hangs, and waits until it has ended. Does nothing if it has ended already. */
  kill(): Promise<void>;
}

export interface ProgramSettings {
  readonly name: string;
  readonly port: number;
  /** A local folder for data and log. */
  readonly dataDirectory: string;
  /** The server's options, except for its address and folder. */
  readonly flags: readonly string[];
  /** The server program. By default the one of this machine. */
  readonly program?: string | undefined;
}

/** Starts a server. Resolves when it accepts commands. */
export type LaunchProgram = (settings: ProgramSettings) => Promise<ServerProgram>;

/** Another program took the port before the server started. */
export class PortTakenError extends Error {
  override readonly name = "PortTakenError";
}

/** All versions of Redis and Valkey log this line when their data is loaded. */
export const READY_LINE: RegExp = /ready to accept connections/i;
