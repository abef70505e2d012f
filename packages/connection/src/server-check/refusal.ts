import {
  errorText,
  isConnectionLost,
  isForbidden,
  isLoading,
  isNotSent,
  isReplica,
  isUnanswered,
  isUnsupported,
  returnNoticeKey,
} from "@redlatch/core/internal";

/** The replies of a server that will soon answer again. The second half is for drivers that rename or remove codes. */
const TEMPORARY =
  /\b(LOADING|BUSY|READONLY|MASTERDOWN|CLUSTERDOWN|TRYAGAIN)\b|ClusterDown|TryAgain|busy running/;

const isTemporary = (error: unknown): boolean =>
  TEMPORARY.test(errorText(error)) || isLoading(error) || isReplica(error);

const isReply = (error: unknown): boolean =>
  !isNotSent(error) && !isConnectionLost(error) && !isUnanswered(error);

/** Whether a script has failed because it has not declared the return notice, on a server that lets no script catch that. */
export function isNoticeRefusal(error: unknown): boolean {
  const text = errorText(error);
  return text.includes(returnNoticeKey("")) || /undeclared key/i.test(text);
}

/**
 * Whether the error of a reading means that the server does not allow readings, so that locks go on without its checks.
 * After any other error, the server stays in doubt.
 *
 * @param isUnreadNode - Whether the node has never given a reading, and its connection still works. Services word their
 *   refusals in many ways, so every reply then counts unless it is known to be temporary.
 */
export function isRefusal(error: unknown, { isUnreadNode }: { isUnreadNode: boolean }): boolean {
  if (isForbidden(error) || isUnsupported(error)) return true;
  return isUnreadNode && isReply(error) && !isTemporary(error);
}
