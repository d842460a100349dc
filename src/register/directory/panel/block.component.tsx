import type { ComponentChildren, VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { TeamRecord } from './record.component.ts';

/** The heading of a block: under the page's, or under the panel's. */
export type Level = 'h2' | 'h3';

export interface BlockProps {
  readonly visit: Visit;
  readonly record: TeamRecord;
  readonly level: Level;
}

interface Props {
  readonly id: string;
  readonly title: string;
  readonly level: Level;
  readonly children: ComponentChildren;
}

export function Block({ id, title, level: Heading, children }: Props): VNode {
  return (
    <section class="record-block" aria-labelledby={id}>
      <Heading id={id}>{title}</Heading>
      {children}
    </section>
  );
}
