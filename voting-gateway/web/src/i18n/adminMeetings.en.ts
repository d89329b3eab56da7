/** English texts for meetings and proxies on the administration's other pages. */
export default {
  title: 'Meetings',
  plan: 'Plan a meeting with live votes',
  back: 'Back to the meeting',
  past: 'Past meetings',
  members: '{count, plural, =0 {No members yet} one {1 member} other {# members}}',
  stages: { draft: 'Draft', announced: 'Announced', open: 'In session', over: 'Over', cancelled: 'Cancelled' },
  letter: {
    greeting: '{office} invites you to this meeting. Bring this letter with you, and a phone if you have one.',
    keep: 'This code is for you alone, and works for the whole meeting. Do not pass it on.',
  },
  rules: {
    title: 'Proxies',
    allow: 'Members may appoint another member to vote for them',
    allowHint: 'They do this from their own link, or you record a written proxy. Only allow it if your rules do.',
    mostHeld: 'Most proxies per holder',
    mostHeldHint: 'Not counting the holder’s own vote.',
    mostPercent: 'Most votes per holder, in per cent',
    mostPercentHint: 'Optional. This includes the holder’s own votes.',
    either: 'A holder needs to meet only one of the two limits',
    summary: 'Up to {count, plural, one {1 proxy} other {# proxies}} per holder',
    summaryPercent:
      'Up to {count, plural, one {1 proxy} other {# proxies}} {either, select, true {or up to} other {and up to}} {percent}% of the votes per holder',
  },
  proxies: {
    title: 'Proxies',
    none: 'Nobody has granted a proxy.',
    line: '{holder} holds the proxy of {member}.',
    record: 'Record a written proxy',
    member: 'Member who grants it',
    holder: 'Member who holds it',
    save: 'Record the proxy',
    recorded: '{holder} now holds the proxy of {member}.',
    revoke: 'Revoke',
    revokeOf: 'Revoke the proxy of {member}',
    revoked: 'The proxy of {member} is revoked.',
  },
};
