import type { ReactNode } from 'react';

interface TitledSectionProps {
  /** The id of the heading. */
  id: string;
  title: string;
  className?: string;
  children: ReactNode;
}

/** A part of a page, which its heading names for screen readers too. */
export function TitledSection({ id, title, className = 'stack', children }: TitledSectionProps): ReactNode {
  return (
    <section className={className} aria-labelledby={id}>
      <h2 id={id} className="h3">
        {title}
      </h2>
      {children}
    </section>
  );
}
