/**
 * What has become of a claim. It only moves down this table, and may skip phases.
 *
 * | phase      | meaning                                                   | extends its keys         | repairs them      |
 * | ---------- | --------------------------------------------------------- | ------------------------ | ----------------- |
 * | attempting | there is no lease yet                                     | to store a fencing token | no                |
 * | held       | this process has the lease                                | yes                      | yes               |
 * | lost       | the lease is lost, but its keys may come back             | only for `LostKeys`      | only by `putBack` |
 * | let go     | the keys stay, but another process may have the lease now | no                       | no                |
 * | released   | the lease has ended, or the attempt is undone             | no                       | no                |
 *
 * An acquisition that was held back for a slow node may still be sent in any phase but the last.
 */
export type ClaimPhase = "attempting" | "held" | "lost" | "let go" | "released";

/** Whether an extension that began in the phase `began` may still be sent. That of a lease ends with its loss. */
export const mayExtend = (began: ClaimPhase, now: ClaimPhase): boolean =>
  now === "attempting" || now === "held" || (now === "lost" && began === "lost");
