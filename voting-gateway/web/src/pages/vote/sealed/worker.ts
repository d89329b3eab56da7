/** The entry point of the sealing worker. Terminating it erases the choices and the randomness. */
import { newTasks, type Task } from './task';

const perform = newTasks();
addEventListener('message', ({ data }: MessageEvent<Task>) => postMessage(perform(data)));
