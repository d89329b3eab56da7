/** Lists how a new vote differs from the one that it is made from. The server words the sentences, in English. */
export function Differences({ sentences }: { sentences: readonly string[] }) {
  return (
    <ul lang="en" className="stack-tight" style={{ listStyle: 'disc', paddingInlineStart: 'var(--s24)' }}>
      {sentences.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  );
}
