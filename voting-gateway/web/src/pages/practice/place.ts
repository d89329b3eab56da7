/** Tells whether these pages belong to a practice. That is a gateway of its own, below the real one. */
import { BASE } from '../../basePath';

/** The base path of the real gateway. */
export const REAL_BASE = BASE.replace(/\/practice\/[0-9a-f]{32}$/, '');

export const IS_PRACTICE = REAL_BASE !== BASE;

/** In a practice, its organiser's page. On the real gateway, the page that says that a practice has ended. */
export const PRACTICE_PAGE = '/app/practice';
