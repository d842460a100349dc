import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { writingWords } from './messages.ts';
import { questionAddress, type Teamwork } from './rules.ts';

interface Props {
  readonly visit: Visit;
  readonly slug: string;
  readonly question: string;
  readonly work: Teamwork;
  readonly children?: ComponentChildren;
}

/** A question's owner and its open comments, on one line. */
export function TeamworkSummary({ visit, slug, question, work, children }: Props): VNode | null {
  const w = inLang(writingWords, visit.lang);
  const owner = work.owners.get(question);
  const open = work.comments.get(question)?.filter((one) => !one.isResolved).length ?? 0;
  if (!owner && open === 0 && !children) return null;
  return (
    <p class="teamwork-line no-print">
      {children}
      {owner && <span class="muted">{w.ownedBy(owner.name)}</span>}
      {open > 0 && (
        <a href={visit.href(`${questionAddress(slug, question)}#commentaires`)}>{w.openCount(open)}</a>
      )}
    </p>
  );
}
