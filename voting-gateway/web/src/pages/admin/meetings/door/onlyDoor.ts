import { createContext } from 'react';

/** Whether the user only works the door. They then get neither codes nor the roll, and cannot add anybody. */
export const OnlyDoor = createContext(false);
