import { isIP } from "node:net";
import { type ConnectionOptions, checkServerIdentity } from "node:tls";

/**
 * Chooses the name that TLS sends to a server, and the names that its certificate may have. Each server of a Cluster
 * may have its own certificate. Or all share one for the host in the address, and announce IP addresses or other names.
 *
 * @param host - The server to connect to.
 * @param addressHost - The host in the address, which in a Cluster may be another server.
 */
export function chooseServerName(host: string, addressHost: string): ConnectionOptions {
  if (isIP(addressHost)) return isIP(host) ? {} : { servername: host };
  return {
    servername: isIP(host) ? addressHost : host,
    checkServerIdentity(_, certificate) {
      const isShared = checkServerIdentity(addressHost, certificate) === undefined;
      return isShared ? undefined : checkServerIdentity(host, certificate);
    },
  };
}
