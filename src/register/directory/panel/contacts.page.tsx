import type { VNode } from 'preact';
import { contactHref } from '#kit/base/contact-link.ts';
import { inLang } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';
import { MailStatusNote } from '#people/parts.tsx';
import type { MailStatus } from '#people/public.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { personPath } from '#register/community/contacts/paths.rules.ts';
import { type Contact, contactName } from '#register/community/contacts/queries.ts';
import { Block, type BlockProps } from './block.component.tsx';
import { contactForm } from './forms.page.ts';
import { panelWords } from './messages.ts';

export function ContactsBlock({ visit, record, level }: BlockProps): VNode {
  const w = inLang(contactWords, visit.lang);
  const { contacts } = record;
  return (
    <Block id="record-contacts" title={w.title} level={level}>
      {contacts.length > 0 && (
        <ul class="record-rows">
          {contacts.map((contact) => (
            <li key={contact.id}>
              <ContactLines
                visit={visit}
                contact={contact}
                status={record.mailStatuses.get(contact.email ?? '')}
                isMarked={contact.main && contacts.length > 1}
              />
              <contactForm.Form
                visit={visit}
                thing={{ actor: record, contact, isFirst: false }}
                folded={panelWords.edit[visit.lang]}
                about={contactName(contact)}
              />
            </li>
          ))}
        </ul>
      )}
      <div class="record-add">
        <contactForm.Form
          visit={visit}
          thing={{ actor: record, contact: null, isFirst: contacts.length === 0 }}
          folded={w.add}
        />
      </div>
      <p class="record-links">
        <a href={visit.href(`/acteurs/${record.slug}/equipe`)}>{w.accessAndMail}</a>
      </p>
    </Block>
  );
}

function ContactLines({
  visit,
  contact,
  status,
  isMarked,
}: {
  visit: Visit;
  contact: Contact;
  status: MailStatus | undefined;
  isMarked: boolean;
}): VNode {
  const { name, jobTitle, email, phone } = contact;
  const call = phone && contactHref('phone', phone);
  return (
    <div>
      {(name || jobTitle || isMarked) && (
        <p>
          {name && (
            <strong>
              <a href={visit.href(personPath(contact.id))}>
                <bdi>{name}</bdi>
              </a>
            </strong>
          )}{' '}
          {jobTitle && <bdi class="muted">{jobTitle}</bdi>}{' '}
          {isMarked && <span class="record-mark">{panelWords.main[visit.lang]}</span>}
        </p>
      )}
      {(email || phone) && (
        <p class="record-links">
          {email && <a href={contactHref('email', email) ?? undefined}>{email}</a>}{' '}
          {call ? <a href={call}>{phone}</a> : phone}
        </p>
      )}
      <MailStatusNote lang={visit.lang} status={status} />
    </div>
  );
}
