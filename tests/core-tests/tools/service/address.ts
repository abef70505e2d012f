import type { Address } from "../../../../packages/cli/src/connection/address.ts";
import { parseAddressList } from "../../../../packages/cli/src/connection/address-list.ts";
import { reasonText } from "../../../../packages/cli/src/errors/reason.ts";
import { printable } from "../../../../packages/cli/src/terminal/printable.ts";

const VARIABLE = "REDLATCH_SERVICE_URL";
const REST_EXAMPLE = "https://:TOKEN@name.upstash.io";

/** Reads the address as the command line does, but from no other variable: those may name a server in production. */
export function readAddress(): Address {
  const text = process.env[VARIABLE]?.trim();
  if (!text) {
    throw new Error(
      `Set ${VARIABLE} to the address of the service, like rediss://:PASSWORD@host:port or ${REST_EXAMPLE}`,
    );
  }
  const [address, other] = parseAddressList(text, VARIABLE);
  if (!address || other) throw new Error(`${VARIABLE} must contain exactly one address`);
  if (address.kind !== "rest") return address;
  const password = address.options.password ?? address.options.username ?? "";
  if (!/^[!-~]+$/.test(password)) {
    throw new Error(`${VARIABLE}: a REST address needs its token, like ${REST_EXAMPLE}`);
  }
  return { ...address, options: { password } };
}

/** Returns an error or a warning as one line, without the address's secrets, which a server may have repeated. */
export function describeProblem(problem: unknown, { options }: Address): string {
  let text = reasonText(problem instanceof Error ? problem : new Error(String(problem)));
  for (const secret of [options.password, options.sentinelPassword]) {
    if (!secret) continue;
    const forms = [encodeURIComponent(secret), JSON.stringify(secret).slice(1, -1), secret];
    for (const form of forms) text = text.replaceAll(form, "***");
  }
  return printable(text);
}
