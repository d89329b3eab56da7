export * from './app';
export * from './gateway';
export * from './page';
export * from './steps';
export * from './wait';
