/**
 * Renders preloaded pages immediately. `React.lazy` suspends even on a resolved promise, and then shows the fallback for a third
 * of a second.
 */
const modules = new Map<string, unknown>();

/** Stores a page's module once it has loaded. */
export async function preload(page: string, module: Promise<unknown>): Promise<void> {
  modules.set(page, await module);
}

/** Returns a loader for `lazy` that resolves synchronously if the module is preloaded. */
export const preloadedOr =
  <T>(page: string, load: () => Promise<T>) =>
  (): Promise<T> => {
    const module = modules.get(page) as T | undefined;
    return module === undefined ? load() : ({ then: (use: (module: T) => void) => use(module) } as Promise<T>);
  };
