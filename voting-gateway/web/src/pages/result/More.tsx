import type { ReactNode } from 'react';

interface MoreProps {
  title: string;
  /** Whether it starts expanded. It is always expanded in print. */
  open?: boolean;
  children: ReactNode;
}

/** A collapsible section with details of the count. */
export function More({ title, open = false, children }: MoreProps) {
  return (
    <details className="more" open={open}>
      <summary>{title}</summary>
      {children}
    </details>
  );
}

/** A container that scrolls horizontally. */
export function Wide({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className="table-wrap" tabIndex={0} role="region" aria-label={title}>
      {children}
    </div>
  );
}
