import type { ComponentChildren, VNode } from 'preact';
import { Fact } from '../fact.tsx';

export interface Property {
  readonly term: string;
  /** Pass `Unknown` for what is not known, and leave out a property that does not apply. */
  readonly value: ComponentChildren;
}

/** `false` and `null` are left out. */
export type Properties = readonly (Property | false | null | undefined)[];

/** A record's short facts, for a card of the side column. */
export function PropertyList({ properties }: { readonly properties: Properties }): VNode {
  return (
    <dl class="facts" data-kind="properties">
      {properties
        .filter((one) => !!one)
        .map(({ term, value }, rank) => (
          <Fact key={rank} term={term}>
            {value}
          </Fact>
        ))}
    </dl>
  );
}
