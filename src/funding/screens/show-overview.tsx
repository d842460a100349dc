import type { Screen } from '#kit/http/visit.ts';
import { inLang } from '#kit/i18n.ts';
import { lookWords } from '../look-words.ts';
import { AnnouncedCards } from '../parts/fact-sheets.tsx';
import { FlowPicture } from '../parts/flow-picture.tsx';
import { fundingPage, RehearsalNotice } from '../parts/funding-page.tsx';
import { LookForm, ledgerSource } from '../parts/look-form.tsx';
import { BreakdownTable, PromiseTable } from '../parts/position-tables.tsx';
import { TotalFigures } from '../parts/total-figures.tsx';
import { handOf } from '../rules/hand.ts';
import { fundingPath } from '../rules/paths.ts';
import { readLook } from '../rules/read-look.ts';
import { keepsBooks, withAnyMandate } from '../rules/rights.ts';
import { listFactSheets } from '../views/list-fact-sheets.ts';
import { readPosition } from '../views/read-position.ts';
import { fundingWords } from '../words.ts';

/** GET /financements: what the programme announced, then the books kept here. */
export const showOverview: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const w = inLang(lookWords, lang);
  const look = readLook(visit);
  const position = await readPosition(ctx, look);
  const shown = { visit, look, position };
  return fundingPage(visit, {
    title: fundingWords.funding[lang],
    lead: w.lead,
    status: look.status,
    actions: withAnyMandate(handOf(visit), keepsBooks)
      ? [{ path: `${fundingPath}/enveloppes/nouvelle`, label: w.open }]
      : [],
    body: (
      <>
        <AnnouncedCards visit={visit} sheets={await listFactSheets(ctx)} />
        <h2>{w.kept}</h2>
        {/* Not at the top of the page: the cards above are no rehearsal. */}
        {position.standing === 'rehearsal' && <RehearsalNotice lang={lang} />}
        <LookForm {...shown} />
        {position.envelopes.length === 0 ? (
          <div class="empty">
            <h2>{w.emptyTitle}</h2>
            <p>{w.emptyHint}</p>
          </div>
        ) : (
          <>
            <TotalFigures lang={lang} totals={position.totals} of="envelopes" />
            <p class="muted">{ledgerSource(look.day, lang)}</p>
            <section class="stack">
              <h2>{w.flow}</h2>
              <p class="muted">{w.flowNote}</p>
              {position.envelopes.map((one) => (
                <FlowPicture key={one.id} visit={visit} look={look} envelope={one} />
              ))}
            </section>
            <BreakdownTable {...shown} />
            <PromiseTable {...shown} />
          </>
        )}
      </>
    ),
  });
};
