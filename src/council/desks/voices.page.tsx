import { inLang } from '#kit/base/i18n.ts';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import { redirect } from '#kit/http/answers.ts';
import { isResuming } from '#kit/http/unsent/kept-forms.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { InterestsPanel, ItemChairs } from '../attendance/interests.component.tsx';
import { endProxy } from '../attendance/proxies.actions.ts';
import type { VoicesPanel } from '../attendance/proxies.component.tsx';
import { ProxiesPanel } from '../attendance/proxies.component.tsx';
import { acceptRepeat } from '../core/form.rules.ts';
import { Panel } from '../core/panel.component.tsx';
import { itemKindWords } from '../law/item-kind.messages.ts';
import type { Choice } from '../law/outcome.rules.ts';
import { itemsToReassign } from '../model/rapporteur.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { currentItem } from '../model/sitting.rules.ts';
import { isKindOpen } from '../sittings/item.rules.ts';
import { namedSittingOf } from '../sittings/names.page.ts';
import { addressOf, rankOf, submissionOf } from '../sittings/request.page.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { RequestsPanel } from '../votes/call.component.tsx';
import { closeVote, enterCount } from '../votes/close.actions.ts';
import { chairChoiceOf, chairForm } from './chair-form.page.tsx';
import { answerAct, deskPage, showSecretariat } from './desks.page.tsx';
import { countIn } from './form-reading.page.ts';
import { interestForm, kindForm, proxyForm, rapporteurForm, requestForm } from './voices-forms.page.tsx';

/** GET /conseil/seances/:slug/pouvoirs: the secretariat notes who votes for whom, who takes no part, who asks, who chairs. */
export const showVoices: Screen = (visit) => drawVoices(visit, [], 200);

async function drawVoices(from: Visit, refusals: readonly Refused[], status: number): Promise<Response> {
  const sitting = await namedSittingOf(from, 'presence.note');
  const choice = await chairChoiceOf(from, sitting, false);
  const visit = { ...from, path: addressOf(sitting, '/pouvoirs') };
  const w = inLang(voiceWords, visit.lang);
  const given = { visit, sitting };
  const form = { visit, thing: sitting };
  const requests = (
    <RequestsPanel {...given}>
      <requestForm.Form {...form} />
    </RequestsPanel>
  );
  // While an item is discussed, members ask for a ballot aloud: what is noted next comes first.
  const discussed = currentItem(sitting)?.state === 'under_discussion';
  const isProxyReturned = isResuming(from) || (hasRefusedForm(from) && from.path === visit.path);
  return deskPage(visit, sitting, {
    title: w.title,
    lead: w.lead,
    refusals,
    status,
    body: (
      <div class="clerk-desk">
        <div class="stack">
          {discussed && requests}
          <ProxiesPanel {...given}>
            <details open={!discussed || isProxyReturned}>
              <summary>{w.addProxy}</summary>
              <proxyForm.Form {...form} />
            </details>
          </ProxiesPanel>
        </div>
        <div class="stack">
          <InterestsPanel {...given}>
            {itemsToReassign(sitting).length > 0 && <rapporteurForm.Form {...form} />}
            <interestForm.Form {...form} folded={w.addInterest} />
          </InterestsPanel>
          {!discussed && requests}
          <ItemChairs {...given}>
            <chairForm.Form visit={visit} thing={choice} folded={w.otherChair} intro={w.chairsLead} />
          </ItemChairs>
          <ItemKinds {...given} />
        </div>
      </div>
    ),
  });
}

export const postProxy: Screen = proxyForm.postOn(showVoices);
export const postInterest: Screen = interestForm.postOn(showVoices);
export const postRapporteur: Screen = rapporteurForm.postOn(showVoices);
export const postRequests: Screen = requestForm.postOn(showVoices);
export const postItemKind: Screen = kindForm.postOn(showVoices);
export const postItemChair: Screen = chairForm.postOn((visit, { onDesk }) =>
  onDesk ? showSecretariat(visit) : showVoices(visit),
);

/** POST /conseil/seances/:slug/pouvoirs/:id/revocation */
export const postProxyEnd: Screen = async (visit) => {
  const given = { ...(await submissionOf(visit)), proxyId: visit.params['id'] ?? '' };
  const done = acceptRepeat(await endProxy(visit.ctx, visit.viewer, given));
  return done.ok ? redirect(visit, addressOf(given, '/pouvoirs')) : drawVoices(visit, done.refusals, 422);
};

/** POST /conseil/seances/:slug/points/:rank/compte: `against`, `abstain`, `notTakingPart`, `chair`. */
export const postCount: Screen = async (visit) => {
  const form = await visit.form();
  const given = {
    ...(await submissionOf(visit)),
    rank: rankOf(visit),
    against: countIn(form.text('against')),
    abstain: countIn(form.text('abstain')),
    notTakingPart: countIn(form.text('notTakingPart')),
    chairChoice: choiceIn(form.text('chair')),
    countsSeen: countIn(form.text('countsSeen')) ?? 0,
  };
  const entered = await enterCount(visit.ctx, visit.viewer, given);
  if (!entered.ok || form.text('close') === '') return answerAct(visit, entered);
  return answerAct(
    visit,
    await closeVote(visit.ctx, visit.viewer, { ...given, once: `${given.once} close` }),
  );
};

function choiceIn(text: string): Choice | null {
  return text === 'for' || text === 'against' || text === 'abstain' ? text : null;
}

/** What each item decides, where the law votes it otherwise. */
export function ItemKinds({ visit, sitting }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  const special = sitting.items.filter((item) => item.kind !== 'deliberation');
  return (
    <Panel id="kinds" title={w.kinds}>
      <ul>
        {special.map((item) => (
          <li key={item.id}>
            {w.item} {item.rank}
            {visit.lang === 'fr' ? '\u00a0: ' : ': '}
            {itemKindWords[item.kind][visit.lang]}.
          </li>
        ))}
      </ul>
      {sitting.items.some(isKindOpen) && (
        <kindForm.Form visit={visit} thing={sitting} folded={w.otherKind} intro={w.kindsLead} />
      )}
    </Panel>
  );
}
