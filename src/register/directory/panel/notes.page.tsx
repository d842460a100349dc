import type { VNode } from 'preact';
import { contactWords } from '#register/community/contacts/messages.ts';
import { FollowUpRow } from '../follow-ups/row.page.tsx';
import type { BlockProps } from './block.component.tsx';
import { noteForm, panelFollowUpForms } from './forms.page.ts';

/** The box that adds a note, and the organisation's open follow-ups. */
export function NotesBlock({ visit, record, level: Heading }: BlockProps): VNode {
  const { contacts, team, followUps } = record;
  return (
    <section class="record-block note-box" aria-labelledby="record-notes">
      <Heading id="record-notes" class="visually-hidden">
        {contactWords.notesAndFollowUps[visit.lang]}
      </Heading>
      <noteForm.Form visit={visit} thing={{ actor: record, contacts, team, note: null }} />
      {followUps.length > 0 && (
        <ul class="follow-ups">
          {followUps.map((followUp) => (
            <FollowUpRow key={followUp.id} {...{ visit, followUp, team }} forms={panelFollowUpForms} />
          ))}
        </ul>
      )}
    </section>
  );
}
