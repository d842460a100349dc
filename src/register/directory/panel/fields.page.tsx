import type { VNode } from 'preact';
import { contactHref } from '#kit/base/contact-link.ts';
import { inLang } from '#kit/base/i18n.ts';
import { hasRefusedForm } from '#kit/forms/page-forms.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { websiteStanding } from '#register/actors/core/website.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { cellText } from '#register/team-table/table/columns.rules.ts';
import { isConfidential } from '#register/team-table/table/visibility/audience.rules.ts';
import { Block, type Level } from './block.component.tsx';
import { cellForm } from './forms.page.ts';
import { panelWords } from './messages.ts';

interface Props {
  readonly visit: Visit;
  readonly stored: StoredActor;
  readonly fields: readonly Field[];
  /** For the team, who can change each value and fill in the empty ones. */
  readonly isEditable: boolean;
}

/** The values that an organisation has in these fields. Null when there is nothing to show. */
export function FieldsBlock({
  title,
  level,
  ...props
}: Props & { title: string; level: Level }): VNode | null {
  const { visit, stored, fields, isEditable } = props;
  const filled = fields.filter((field) => cellText(field, stored, visit.lang) !== '');
  const empty = fields.filter((field) => isEditable && !field.isOutOfForms && !filled.includes(field));
  if (filled.length + empty.length === 0) return null;
  return (
    <Block id="record-fields" title={title} level={level}>
      {filled.length > 0 && <Values {...props} fields={filled} />}
      {empty.length > 0 && (
        <details class="record-more" open={hasRefusedForm(visit)}>
          <summary>{panelWords.fillIn[visit.lang](empty.length)}</summary>
          <Values {...props} fields={empty} />
        </details>
      )}
    </Block>
  );
}

function linkOf({ type, own }: Field, text: string): string | null {
  if (type === 'email' || type === 'phone') return contactHref(type, text);
  return type === 'link' && (own || websiteStanding(text) === 'linked') ? text : null;
}

function Values({ visit, stored, fields, isEditable }: Props): VNode {
  const { lang } = visit;
  const w = inLang(panelWords, lang);
  const actor = { id: stored.id, slug: stored.slug, name: String(stored.values['name']) };
  return (
    <ul class="record-rows" data-kind="values">
      {fields.map((field) => {
        const text = cellText(field, stored, lang);
        const link = text === '' ? null : linkOf(field, text);
        return (
          <li key={field.key}>
            <p class="record-value">
              <span class="muted">
                {field.label[lang]}{' '}
                {!field.public && field.key !== 'visibility' && <span class="record-mark">{w.private}</span>}
                {isConfidential(field.key, stored) && <span class="record-mark">{w.confidential}</span>}
              </span>{' '}
              {link ? (
                <a href={link} rel={field.type === 'link' ? 'external noreferrer' : undefined}>
                  {text}
                </a>
              ) : (
                <bdi>{text}</bdi>
              )}
            </p>
            {isEditable && field.editable && (
              <cellForm.Form
                visit={visit}
                thing={{ actor, field, stored }}
                folded={w.edit}
                about={field.label[lang]}
              />
            )}
          </li>
        );
      })}
    </ul>
  );
}
