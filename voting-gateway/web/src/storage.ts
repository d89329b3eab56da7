/** Web storage that never throws. If a browser blocks it or it is full, reads find nothing and writes are dropped. */

function orElse<T>(fallback: T, operation: () => T): T {
  try {
    return operation();
  } catch {
    return fallback;
  }
}

/** Takes a function, because even reading `localStorage` can throw. */
const safeStorage = (storage: () => Storage) => ({
  get: (key: string): string | null => orElse(null, () => storage().getItem(key)),
  /** Returns null if the value is missing or not JSON. Its type is not checked. */
  getJson: <T>(key: string): T | null => orElse(null, () => JSON.parse(storage().getItem(key) ?? 'null') as T | null),
  set: (key: string, value: string): void => orElse<void>(undefined, () => storage().setItem(key, value)),
  remove: (key: string): void => orElse<void>(undefined, () => storage().removeItem(key)),
  keys: (): string[] => orElse([], () => Object.keys(storage())),
});

/** Shared by all tabs, and permanent. */
export const browserStorage = safeStorage(() => localStorage);

/** Private to this tab, and erased with it. */
export const tabStorage = safeStorage(() => sessionStorage);
