import type { Said } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { DatedRuleText } from '../law/dated-law.component.tsx';
import type { NoticeWarning } from './warnings.rules.ts';

type Sentence = (rank: number, sent: string, last: string) => string;

const sentences: Readonly<Record<NoticeWarning['code'], Said<Sentence>>> = {
  BUDGET_LATE: {
    fr: (rank, sent, last) =>
      `Point ${rank} : le projet de budget devait être communiqué le ${last} au plus tard (date d’envoi : ${sent}). La délibération pourrait être annulée.`,
    en: (rank, sent, last) =>
      `Item ${rank}: the draft budget had to be sent by ${last} (date sent: ${sent}). The resolution could be annulled.`,
  },
  INSTALLATION_LATE: {
    fr: (rank, sent, last) =>
      `Point ${rank} : pour une installation classée, la convocation devait partir le ${last} au plus tard, et non le ${sent}.`,
    en: (rank, sent, last) =>
      `Item ${rank} concerns an environmentally regulated site, so the meeting notice had to be sent by ${last}, not on ${sent}.`,
  },
};

export function NoticeWarnings({ visit, warnings }: { visit: Visit; warnings: readonly NoticeWarning[] }) {
  const { lang } = visit;
  return (
    <>
      {warnings.map(({ code, rank, sent, lastSending, rule }) => (
        <Notice
          kind="warning"
          key={rank}
          title={sentences[code][lang](
            rank,
            formatPartialDate(sent, lang),
            formatPartialDate(lastSending, lang),
          )}
        >
          <DatedRuleText visit={visit} rule={rule} />
        </Notice>
      ))}
    </>
  );
}
