// The frame around an organiser's pages: the main navigation, the tabs and the More menu.

/** Opens Today, Elections, Meetings, Members or Settings. A narrow window has them in its menu. */
export async function openSection(page, name) {
  await page.locator('.menu-name').waitFor({ state: 'attached' });
  if (!(await page.locator('.nav-inline').isVisible())) await page.locator('.header .menu > summary').click();
  await page.getByRole('banner').getByRole('link', { name, exact: true }).click();
}

/** Opens one of the settings, from any page. */
export async function openSetting(page, name) {
  await openSection(page, 'Settings');
  await page.locator('main .rows').getByRole('link', { name, exact: true }).click();
}

/** Opens a tab of an election or a meeting. */
export async function openTab(page, name) {
  await page.locator('.tabs').getByRole('link', { name, exact: true }).click();
}

/** Chooses an item of the More menu. */
export async function chooseMore(page, name) {
  await page.locator('.more-button').click();
  await page.locator('.more-panel > .button', { hasText: name }).click();
}
