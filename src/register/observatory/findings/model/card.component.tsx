import type { ComponentChildren, VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import { BlockView } from '#kit/ui/block.tsx';
import type { ShownFinding } from './finding.rules.ts';
import { findingBlock } from './shown.rules.ts';

interface CardProps {
  readonly finding: ShownFinding;
  readonly lang: Lang;
  readonly level?: 2 | 3 | 4 | null;
  readonly noteNumber?: number;
  readonly foldsNote?: boolean;
  readonly children?: ComponentChildren;
}

/** Under the team's title, Totem's statement has a line of its own. */
export function FindingCard({ finding, ...props }: CardProps): VNode {
  const block = { ...findingBlock(finding, props.lang), caption: finding.caption[props.lang] };
  return <BlockView {...props} block={block} subtitle={finding.statement?.[props.lang]} isCard />;
}
