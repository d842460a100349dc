import type { ComponentChildren } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { IdempotencyKey } from '#kit/forms/idempotency-key.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { Panel } from '../core/panel.component.tsx';
import { substituteWords } from '../members/substitutes.messages.ts';
import { councilWords } from '../model/messages.ts';
import { nameOfSeat, seatName } from '../model/seat-names.rules.ts';
import type { ProxyNow, SittingNow } from '../model/sitting.rules.ts';
import { sittingIsOver } from '../model/sitting-state.rules.ts';
import { sitterOf } from '../model/substitute.rules.ts';
import { sayRefusal } from '../sittings/refusals.messages.ts';
import { voiceWords } from '../sittings/voices.messages.ts';

export interface VoicesPanel {
  readonly visit: Visit;
  readonly sitting: SittingNow;
  /** The panel's form. */
  readonly children?: ComponentChildren;
}

/** The proxies of the sitting, those ended included, and the form to note one. */
export function ProxiesPanel({ visit, sitting, children }: VoicesPanel) {
  const w = inLang(voiceWords, visit.lang);
  return (
    <Panel id="proxies" title={w.proxies}>
      <p>{sitting.personalVotes ? sayRefusal({ code: 'PERSONAL_VOTES_ONLY' }, visit.lang) : w.proxiesLead}</p>
      {sitting.rules.substitutes.value !== 'none' && <p>{substituteWords.proxyWarning[visit.lang]}</p>}
      {sitting.proxies.length === 0 ? <p>{w.noProxy}</p> : <ProxyTable visit={visit} sitting={sitting} />}
      {!sittingIsOver(sitting.state) && !sitting.personalVotes && children}
    </Panel>
  );
}

function ProxyTable({ visit, sitting }: { visit: Visit; sitting: SittingNow }) {
  const w = inLang(voiceWords, visit.lang);
  return (
    <section class="table-scroll" aria-labelledby="proxies-noted" tabindex={0}>
      <table class="table" data-density="dense">
        <caption id="proxies-noted" class="visually-hidden">
          {w.proxiesNoted}
        </caption>
        <thead>
          <tr>
            <th scope="col">{w.grantor}</th>
            <th scope="col">{w.holder}</th>
            <th scope="col">{w.writtenOn}</th>
            <th scope="col">{w.rankInRun}</th>
            <th scope="col">{councilWords.stateLabel[visit.lang]}</th>
          </tr>
        </thead>
        <tbody>
          {sitting.proxies.map((proxy) => (
            <ProxyRow key={proxy.id} visit={visit} sitting={sitting} proxy={proxy} />
          ))}
        </tbody>
      </table>
    </section>
  );
}

function ProxyRow({ visit, sitting, proxy }: { visit: Visit; sitting: SittingNow; proxy: ProxyNow }) {
  const w = inLang(voiceWords, visit.lang);
  const seatOf = (id: string) => sitting.seats.find((seat) => seat.id === id);
  const s = inLang(substituteWords, visit.lang);
  const giver = seatOf(proxy.grantorSeatId);
  const grantor = nameOfSeat(sitting, proxy.grantorSeatId, visit.lang);
  const holder = seatOf(proxy.holderSeatId);
  const substituted = [giver, holder].some((seat) => seat && sitterOf(seat) === 'substitute');
  const asleep = holder?.presence !== 'present' || substituted;
  const sleeping = substituted ? s.proxyAsleep : w.stateAsleep;
  const dead = sitting.state === 'cancelled' && proxy.state === 'in_force';
  const said = {
    in_force: asleep ? sleeping : w.stateInForce,
    revoked: w.stateRevoked,
    lapsed: w.stateLapsed,
  }[proxy.state];
  const tone = dead || proxy.state !== 'in_force' ? undefined : asleep ? 'warning' : 'success';
  return (
    <tr>
      <th scope="row">
        {giver ? seatName(giver, visit.lang) : grantor}
        {giver?.substitute && proxy.state === 'in_force' && (
          <>
            <br />
            <small>{s.proxyHasSubstitute}</small>
          </>
        )}
      </th>
      <td>{holder ? seatName(holder, visit.lang) : nameOfSeat(sitting, null, visit.lang)}</td>
      <td>{formatPartialDate(proxy.writtenOn, visit.lang)}</td>
      <td>
        {w.consecutive(proxy.consecutive)}
        {proxy.illness === 'certified' && `, ${w.illness.toLocaleLowerCase(visit.lang)}`}
        {proxy.illness === 'maternity' && `, ${w.maternity.toLocaleLowerCase(visit.lang)}`}
      </td>
      <td>
        <span class="badge" data-tone={tone}>
          {dead ? voiceWords.noEffect[visit.lang] : said}
        </span>
        {proxy.state === 'in_force' && !sittingIsOver(sitting.state) && (
          <form
            method="post"
            action={visit.href(`/conseil/seances/${sitting.slug}/pouvoirs/${proxy.id}/revocation`)}
          >
            <IdempotencyKey visit={visit} />
            <button class="button" data-kind="quiet" type="submit">
              {w.revoke}
              <span class="visually-hidden">, {grantor}</span>
            </button>
          </form>
        )}
      </td>
    </tr>
  );
}
