import { errorText } from "@redlatch/core/internal";

/** How ioredis reports that a Sentinel, and not the master, has refused the login. */
const SENTINEL_REFUSES_LOGIN =
  /All sentinels are unreachable and retry is disabled\. Last error: (NOAUTH|WRONGPASS) /;

export const isSentinelLoginRefused = (error: Error): boolean =>
  SENTINEL_REFUSES_LOGIN.test(errorText(error));

/** The password before the `@` of an address is only for the master, which the driver's error does not say. */
export class SentinelLoginError extends Error {
  readonly code = "NOT_SENT";

  constructor({ message, cause }: Error) {
    const fact = message.endsWith(".") ? message : `${message}.`;
    super(
      `${fact} A Sentinel refuses the login. Put its password in the address as the sentinelPassword parameter, and its user, if it has one, as sentinelUsername`,
      { cause },
    );
  }
}
