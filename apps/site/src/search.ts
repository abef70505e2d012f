import type { DefaultTheme } from "vitepress";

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
      return html;
    },
    miniSearch: {
      searchOptions: {
        // VitePress copies this function into the pages, so it can use nothing from outside.
        boostDocument: (address, _term, section) => {
          if (/\/(benchmarks|core-tests)\//.test(address)) return 0.3;
          if (/\/(start\/locking|reference\/api)\.html/.test(address)) return 3;
          const { titles } = section as { readonly titles: readonly string[] };
          return titles.length === 0 ? 2 : 1; // the beginning of a page, which bears its title
        },
      },
    },
  },
};
