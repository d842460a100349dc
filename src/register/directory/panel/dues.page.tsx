import type { VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { hasArea } from '#kit/context/areas.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import { readCompanySettings } from '#register/community/companies/settings.queries.ts';
import { lastReminders } from '#register/community/contacts/sent-mail.queries.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { balanceText, renewalPrice } from '#register/community/memberships/offer.rules.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { type Membership, membersPath, withoutDuplicates } from '#register/community/memberships/rules.ts';
import { Block, type BlockProps } from './block.component.tsx';
import { duesForm, paymentForm } from './forms.page.ts';
import { panelWords } from './messages.ts';
import { hasMemberships } from './queries.ts';

const yearsShown = 2;

/** Null in a territory that records no members. */
export async function duesBlock(props: BlockProps): Promise<VNode | null> {
  const { visit, record, level } = props;
  const { ctx, lang } = visit;
  const w = inLang(panelWords, lang);
  if (!hasArea(ctx, 'members')) return null;
  const memberships = (await readMemberships(ctx, [record.id])).toSorted((a, b) => b.year - a.year);
  if (memberships.length === 0 && !(await hasMemberships(ctx))) return null;
  const counted = withoutDuplicates(memberships);
  const price = renewalPrice((await readCompanySettings(ctx)).rates, memberships[0]);
  const reminder = (await lastReminders(ctx, [record.id])).get(record.id);
  return (
    <Block id="record-dues" title={w.dues} level={level}>
      {memberships.length > 0 && (
        <Memberships {...props} counted={counted} rows={memberships.slice(0, yearsShown)} />
      )}
      {memberships.length > yearsShown && (
        <details class="record-more" open={hasRefusedForm(visit)}>
          <summary>{w.earlierYears}</summary>
          <Memberships {...props} counted={counted} rows={memberships.slice(yearsShown)} />
        </details>
      )}
      {reminder && <p class="muted">{w.lastReminder(formatPartialDate(reminder, lang))}</p>}
      <div class="record-add">
        <duesForm.Form
          visit={visit}
          thing={{ actor: record, membership: null, latest: memberships[0], price }}
          folded={memberWords.add[lang]}
        />
      </div>
    </Block>
  );
}

interface MembershipsProps extends BlockProps {
  readonly rows: readonly Membership[];
  /** Any other is a duplicate that a merge left. */
  readonly counted: readonly Membership[];
}

function Memberships({ visit, record, rows, counted }: MembershipsProps): VNode {
  const { lang } = visit;
  const w = inLang(memberWords, lang);
  return (
    <ul class="record-rows">
      {rows.map((membership) => {
        const { id, year, category, duesCents, paid, partPaidCents } = membership;
        const thing = { actor: record, membership };
        const about = `${w.dues} ${year}`;
        const unpaid = counted.includes(membership)
          ? w[partPaidCents ? 'partPaid' : 'unpaid']
          : panelWords.duplicateDues[lang];
        return (
          <li key={id}>
            <div class="record-dues">
              <strong>{year}</strong>{' '}
              <span class="badge" data-tone={paid ? 'success' : 'warning'}>
                {paid ? w.paid : unpaid}
              </span>{' '}
              <span>
                {[
                  duesCents !== null && formatAmount(duesCents, lang),
                  balanceText(membership, lang),
                  category,
                ]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
              {!paid && counted.includes(membership) && (
                <paymentForm.Form visit={visit} thing={thing} about={about} />
              )}
              <a href={visit.href(`${membersPath}/${id}`)} data-turbo-frame="_top">
                {w.openPayments}
                <span class="visually-hidden"> ({about})</span>
              </a>
            </div>
            <duesForm.Form
              visit={visit}
              thing={thing}
              folded={panelWords.edit[lang]}
              about={about}
              beside={
                <a href={visit.href(`${membersPath}/selection/suppression?annee=${year}&ligne=${id}`)}>
                  {w.delete}
                </a>
              }
            />
          </li>
        );
      })}
    </ul>
  );
}
