import { inLang } from '#kit/base/i18n.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { VoicesPanel } from '../attendance/proxies.component.tsx';
import { Panel } from '../core/panel.component.tsx';
import { bracketed } from '../core/wording.rules.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import { statesOf } from '../model/amendment-state.rules.ts';
import { currentItem } from '../model/sitting.rules.ts';
import { ActButton, BlockedReason } from '../sittings/act-button.component.tsx';
import { itemChecks } from '../sittings/checks.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { actLabel } from '../sittings/item.component.tsx';
import type { ItemProps } from '../sittings/props.component.ts';
import { offeredSteps } from '../sittings/steps.rules.ts';
import { voiceWords } from '../sittings/voices.messages.ts';
import { callableModes, proposedMode, requestsNow } from './callable-modes.rules.ts';

const order: readonly BallotMode[] = ['public', 'ordinary', 'secret'];

/** Puts the item to the vote: the modes the law allows now, the others with their reason, the two counters beside them. */
export function CallVote({ visit, sitting, item }: ItemProps) {
  const w = inLang(voiceWords, visit.lang);
  const action = `/conseil/seances/${sitting.slug}/points/${item.rank}/scrutin`;
  const asking = askingOf(sitting, visit.viewer, item);
  const steps = offeredSteps(statesOf(item), item.state, itemChecks(sitting, item), asking);
  const step = steps.find((one) => one.event === 'call_vote');
  if (!step) return null;
  const label = actLabel(item, 'call_vote', visit.lang);
  if (step.refusals.length > 0)
    return <ActButton visit={visit} action={action} label={label} refusals={step.refusals} />;
  const modes = callableModes(sitting, item);
  const proposed = proposedMode(modes);
  const words = {
    public: [w.modePublic, sitting.assembly.openTo === 'members' ? w.modeCommitteeHint : w.modePublicHint],
    ordinary: [w.modeOrdinary, w.modeOrdinaryHint],
    secret: [w.modeSecret, w.modeSecretHint],
  } as const;
  return (
    <form class="form" method="post" action={visit.href(action)} id={`call-${item.rank}`}>
      <IdempotencyKey visit={visit} />
      <fieldset>
        <legend>{w.mode}</legend>
        {order
          .filter((mode) => !modes[mode].includes('PERSONAL_VOTES_ONLY'))
          .map((mode) => {
            const [name, hint] = words[mode];
            const refusals = modes[mode].map((code) => ({ code }));
            const id = `mode-${item.rank}-${mode}`;
            return (
              <div class="choice" key={mode}>
                <input
                  type="radio"
                  name="mode"
                  value={mode}
                  id={id}
                  checked={mode === proposed && refusals.length === 0}
                  disabled={refusals.length > 0}
                  aria-describedby={`${id}-why`}
                />
                <label for={id}>{name}</label>
                {refusals.length > 0 ? (
                  <BlockedReason visit={visit} id={`${id}-why`} refusals={refusals} />
                ) : (
                  <p class="field-hint" id={`${id}-why`}>
                    {hint}
                  </p>
                )}
              </div>
            );
          })}
      </fieldset>
      <RequestCounters visit={visit} sitting={sitting} item={item} />
      <button class="button" type="submit">
        {label}
      </button>
    </form>
  );
}

/** The two counters on members present, shown at all times (L2121-21 CGCT). */
export function RequestCounters({ visit, sitting, item }: ItemProps) {
  const w = inLang(voiceWords, visit.lang);
  if (sitting.personalVotes) return null;
  const requests = requestsNow(sitting, item);
  return (
    <p class="muted">
      {w.publicCounter(requests.public.asking, requests.public.required)}{' '}
      {requests.public.granted && <strong>{w.granted} </strong>}
      {w.secretCounter(requests.secret.asking, requests.secret.required)}{' '}
      {requests.secret.granted && <strong>{w.granted}</strong>}
      {bracketed(sitting.rules.publicShare.article, visit.lang)}
    </p>
  );
}

/** Who asks for a particular ballot on the item under discussion, against the two thresholds. */
export function RequestsPanel({ visit, sitting, children }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  if (sitting.personalVotes) return null;
  const item = currentItem(sitting);
  const discussed = item?.state === 'under_discussion' ? item : null;
  return (
    <Panel id="requests" title={w.requests}>
      <p>{w.requestsLead}</p>
      {discussed ? (
        <>
          <RequestCounters visit={visit} sitting={sitting} item={discussed} />
          {children}
        </>
      ) : (
        <p>{w.noDiscussion}</p>
      )}
    </Panel>
  );
}
