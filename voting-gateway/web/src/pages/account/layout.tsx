/** The layout of the account page. */
import { useId, type ReactNode } from 'react';
import '../../styles/account.css';

export function Card({ title, lead, children }: { title: string; lead: string; children?: ReactNode }) {
  const id = useId();
  return (
    <section className="card stack" aria-labelledby={id}>
      <div className="stack-tight">
        <h2 id={id} className="h3">
          {title}
        </h2>
        <p className="muted">{lead}</p>
      </div>
      {children}
    </section>
  );
}

/** A passkey, session or token, with its buttons. Absent facts are left out. */
export function Entry({ name, facts, children }: { name: ReactNode; facts: ReactNode[]; children: ReactNode }) {
  return (
    <li className="entry spread">
      <div>
        <strong className="row">{name}</strong>
        {facts.filter(Boolean).map((fact, place) => (
          <p key={place} className="small muted">
            {fact}
          </p>
        ))}
      </div>
      <div className="row">{children}</div>
    </li>
  );
}
