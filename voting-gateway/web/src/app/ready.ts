/**
 * Renders preloaded pages immediately. `React.lazy` suspends even on a resolved promise, and then shows the fallback for a third
 * of a second.
 */
const programs = new Map<string, unknown>();

/** Stores a page's module once it has loaded. */
export async function keepReady(page: string, program: Promise<unknown>): Promise<void> {
  programs.set(page, await program);
}

/** Returns a loader for `lazy` that resolves synchronously if the module is preloaded. */
export const readyOr =
  <T>(page: string, load: () => Promise<T>) =>
  (): Promise<T> => {
    const program = programs.get(page) as T | undefined;
    return program === undefined ? load() : ({ then: (use: (program: T) => void) => use(program) } as Promise<T>);
  };
