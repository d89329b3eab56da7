/** The addresses of the members' pages for nominations. They have no query, because repairing a voting link removes that. */

export const listPath = (id: string): string => `/vote/${id}/nominations`;

/** Without a post, it is for a motion. */
export const proposePath = (id: string, post?: number): string => `${listPath(id)}/propose-${post ?? 'motion'}`;

export const editPath = (id: string, number: number): string => `${listPath(id)}/edit-${number}`;

/** If members cannot vote now, that page leads on to the election or the meeting. */
export const ballotPath = (id: string): string => `/app/elections/${id}/vote`;
