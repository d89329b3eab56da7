/** The token of a setup link. It is removed from the URL at once, so that it cannot be seen or shared. */
let token = '';

export function takeToken(): string {
  const behind = location.hash.slice(1);
  if (behind !== '') {
    token = behind;
    history.replaceState(history.state, '', location.pathname);
  }
  return token;
}

/** Discards the token after use. */
export const forgetToken = (): void => {
  token = '';
};
