const results: Record<string, unknown> = {};

/** Records what a call returns, or the name and code of its error. */
export async function record(name: string, call: () => unknown): Promise<void> {
  try {
    results[name] = (await call()) ?? null;
  } catch (error) {
    const { name: throws, code } = error as { name: string; code?: string };
    results[name] = { throws, code };
  }
}

export const printResults = (): void => console.log(JSON.stringify(results));
