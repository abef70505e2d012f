import type { DefaultTheme } from "vitepress";

// Many pages mention an error code or a reason, but only "Handling errors" explains it. So the index has a keyword for
// each, such as `¤keyword¤leaselost`, which only a query for that whole code matches. Other queries rank as usual. The
// prefix is too long for an ordinary word to match as a typo, and MiniSearch does not split words at `¤`.

/** Adds a keyword to each table row that begins with a code or a reason. */
function addKeywords(html: string): string {
  return html.replace(
    /<tr>\s*<td[^>]*><code>(\w+)<\/code>/g,
    (start, code: string) => `${start} ¤keyword¤${code.replaceAll("_", "")} `,
  );
}

/** The search runs in the browser, on an index that is part of the website. */
export const search: NonNullable<DefaultTheme.Config["search"]> = {
  provider: "local",
  options: {
    _render(source, env, markdown) {
      // Nobody sees the colours of this code, and they take time.
      const { highlight = null } = markdown.options;
      markdown.set({ highlight: null });
      const html = markdown.render(source, env);
      markdown.set({ highlight });
      return env.relativePath === "docs/start/errors.md" ? addKeywords(html) : html;
    },
    miniSearch: {
      // VitePress copies these functions into the pages, so they can use nothing from outside.
      searchOptions: {
        tokenize: (query) => {
          const words = query.split(/[\s\p{P}]+/u);
          // The whole query can be a code, as in "lease lost" or "LeaseLostError". So can a part of a pasted line.
          const whole = query.replace(/[^a-z]/gi, "").replace(/error$/i, "");
          const parts = query.match(/\b([A-Z]+|[A-Za-z]+(_[A-Za-z]+)+)\b/g) ?? [];
          const codes = new Set([whole, ...parts].map((code) => code.replaceAll("_", "")));
          return [...words, ...[...codes].map((code) => `¤keyword¤${code}`)];
        },
        prefix: (term) => !term.startsWith("¤"),
        fuzzy: (term) => (term.startsWith("¤") ? false : 0.2),
        boostDocument: (address, term, section) => {
          if (term.startsWith("¤")) return 100;
          if (/\/(benchmarks|core-tests)\//.test(address)) return 0.3;
          if (/\/(start\/locking|reference\/api)\.html/.test(address)) return 3;
          const { titles } = section as { readonly titles: readonly string[] };
          return titles.length === 0 ? 2 : 1; // the beginning of a page, which bears its title
        },
      },
    },
  },
};
