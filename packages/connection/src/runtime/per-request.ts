declare const WebSocketPair: new () => { readonly 0: WebSocket };

/** Nothing reports the end of a request, so only the latest ones are remembered. A forgotten one gets a new value. */
const MAX_REQUESTS = 64;

/** Whether this is the runtime of Cloudflare Workers. */
export const isWorkerd = (): boolean => "WebSocketPair" in globalThis;

/**
 * Returns a function that creates a value on first use. In workerd each request gets its own value, because sockets and
 * timers end with the request that made them. A Durable Object counts as one request.
 */
export function perRequest<Value>(create: () => Value): () => Value {
  return isWorkerd() ? createForEachRequest(create) : createOnce(create);
}

function createOnce<Value>(create: () => Value): () => Value {
  let value: Value | undefined;
  return () => {
    value ??= create();
    return value;
  };
}

function createForEachRequest<Value>(create: () => Value): () => Value {
  let requests: { readonly marker: WebSocket; readonly value: Value }[] = [];
  return () => {
    const known = requests.find(({ marker }) => belongsToThisRequest(marker));
    const request = known ?? { marker: new WebSocketPair()[0], value: create() };
    requests = [request, ...requests.filter((other) => other !== known)].slice(0, MAX_REQUESTS);
    return request.value;
  };
}

/** workerd does not say which request is running, but it throws if one touches an I/O object of another. */
function belongsToThisRequest(marker: WebSocket): boolean {
  try {
    return marker.readyState >= 0;
  } catch {
    return false;
  }
}
