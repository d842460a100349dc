import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Activity } from '#sirene/parts.tsx';
import { proposalWords } from './proposals.messages.ts';
import type { Proposal } from './proposals.rules.ts';

type LineProps = { visit: Visit; one: Proposal };

export function KnownText({ visit, one }: LineProps) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  switch (one.kind) {
    case 'ceased':
      return <>{w.active}</>;
    case 'masked':
      return <>{w.full}</>;
    case 'reopened':
      return <>{w.endedOn(formatPartialDate(one.from, lang))}</>;
    case 'activity':
    case 'recoded':
      return <Activity naf={one.nafs?.from ?? null} lang={lang} />;
    default:
      return <bdi>{one.from}</bdi>;
  }
}

export function SaidText({ visit, one }: LineProps) {
  const { lang } = visit;
  const w = inLang(proposalWords, lang);
  switch (one.kind) {
    case 'ceased':
      return <>{one.to === null ? w.ceasedUnknown : w.ceasedOn(formatPartialDate(one.to, lang))}</>;
    case 'masked':
      return <>{w.partial}</>;
    case 'reopened':
      return <>{w.active}</>;
    case 'activity':
    case 'recoded':
      return <Activity naf={one.nafs?.to ?? null} lang={lang} />;
    case 'renamed':
      return (
        <>
          <bdi>{one.to}</bdi>{' '}
          <small class="muted">({one.enters?.field === 'name' ? w.asName : w.asOther})</small>
        </>
      );
    default:
      return <bdi>{one.to}</bdi>;
  }
}
