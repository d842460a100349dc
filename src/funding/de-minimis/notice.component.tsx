import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import { worded } from '#kit/http/objection.ts';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { countedTogether, countedWith } from '../applications/queries.ts';
import { deMinimisCount, deMinimisOn } from '../calls/ceilings.rules.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import { countedAid, faceValue, regimeOf } from '../model/de-minimis.rules.ts';
import { applicationPath } from '../model/paths.rules.ts';
import { mayTake, oversees, withAnyMandate } from '../model/rights.rules.ts';
import { countNotice } from './count.component.tsx';
import { differenceWords } from './messages.ts';
import { scopeNotice } from './scope.component.tsx';

/** Warns those who oversee an application that its legal unit declared more de minimis aid in another one. */
export async function deMinimisNotice({
  visit,
  application,
  reader,
}: Omit<Reading, 'pieces'>): Promise<VNode | null> {
  const { deMinimisCents: declared, deMinimisCheck: check, decision } = application;
  if (reader !== 'overseer' || declared === null || (decision && decision.outcome !== 'awarded')) return null;
  const { lang } = visit;
  const hand = actionContextOf(visit);
  const count = deMinimisCount(application, await countedWith(visit.ctx, application), hand.today);
  if (!count || (!count.higher && !check)) return null;
  const w = inLang(differenceWords, lang);
  const other = count.higher && oversees(hand, count.higher.call.envelope) ? count.higher : null;
  const own = countedAid(application, faceValue(application));
  const total = {
    amount: own + count.total + count.unexplained,
    limit: deMinimisOn(hand.today, regimeOf(application)).limit,
  };
  const sentences = [
    worded(differenceWords.here, { amount: declared }, lang),
    other &&
      worded(
        differenceWords[other.isLinked ? 'otherLinked' : 'other'],
        { amount: other.deMinimisCents ?? 0n, day: other.filedOn },
        lang,
      ),
    count.higher && !other && w.otherHidden,
    other && count.unexplained > 0n && worded(differenceWords.total, total, lang),
  ];
  const formPath = `${applicationPath(application.id)}/de-minimis`;
  const offersForm =
    visit.path !== formPath && withAnyMandate(hand, (one) => mayTake(one, application, 'award'));
  return (
    <Notice
      kind={count.unexplained > 0n ? 'warning' : 'info'}
      title={w.title}
      text={sentences.filter(Boolean).join(' ')}
    >
      {check && (
        <p>
          {worded(
            differenceWords.checked,
            { day: check.day, amount: check.countedCents, text: check.reason },
            lang,
          )}
        </p>
      )}
      {(other || offersForm) && (
        <p class="row">
          {offersForm && <a href={visit.href(formPath)}>{check ? w.edit : w.explain}</a>}
          {other && <a href={visit.href(applicationPath(other.id))}>{w.seeOther}</a>}
        </p>
      )}
    </Notice>
  );
}

/** That warning, then how the total is made up. */
export async function deMinimisNotices(reading: Omit<Reading, 'pieces'>): Promise<VNode> {
  return (
    <>
      {await deMinimisNotice(reading)}
      {await countNotice(reading)}
      {reading.reader === 'overseer' && (await scopeNotice(reading.visit, [reading.application]))}
    </>
  );
}

/** The same warnings before a bulk award. */
export async function selectionNotice(visit: Visit, selected: readonly Application[]): Promise<VNode> {
  return (
    <>
      {await differencesNotice(visit, selected)}
      {await scopeNotice(visit, selected)}
    </>
  );
}

/** The applications whose difference nobody has explained. */
async function differencesNotice(visit: Visit, selected: readonly Application[]): Promise<VNode | null> {
  const { today } = actionContextOf(visit);
  const declaring = selected.filter((one) => one.deMinimisCents !== null);
  const counted = countedTogether(visit.ctx.db, declaring);
  const differing: Application[] = [];
  for (const one of declaring)
    if (deMinimisCount(one, await counted(one), today)?.unexplained) differing.push(one);
  if (differing.length === 0) return null;
  return (
    <Notice kind="warning" title={differenceWords.title[visit.lang]}>
      <ul>
        {differing.map(({ id, title, ...named }) => (
          <li key={id}>
            <a href={visit.href(applicationPath(id))}>
              {title} ({presentName(named)})
            </a>
          </li>
        ))}
      </ul>
    </Notice>
  );
}
