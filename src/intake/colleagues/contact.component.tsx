import type { ComponentChildren, VNode } from 'preact';
import { inLang } from '#kit/base/i18n.ts';
import type { Result } from '#kit/base/result.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { ask } from '#kit/fields/ask.ts';
import { fieldForm, hiddenField } from '#kit/fields/field-form.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { hiddenFromDemo } from '#people/public.ts';
import { colleagueWords, contactRefusals } from './messages.ts';
import { contactNeeds, possibleContacts } from './queries.ts';
import type { ContactAnswer, ExaminedApplication } from './rules.ts';

interface Owner {
  /** Throws `Stop` for whoever does not examine the application. */
  load(visit: Visit): Promise<ExaminedApplication>;
  /** `answerContact`, with the module's permission. */
  answer(
    context: ActionContext,
    answer: ContactAnswer,
  ): Promise<Result<unknown, FormRefusal<keyof typeof contactRefusals | 'ALREADY_DONE'>>>;
}

export interface ContactForm {
  /** Null unless the application has no contact or somebody asks for it. `after` ends the notice. */
  notice(visit: Visit, application: ExaminedApplication, after?: ComponentChildren): Promise<VNode | null>;
  /** The handler of a post to the application's own address, with `act=contact`. */
  postOn(page: Screen): Screen;
}

/** On an application's page, for its organiser. */
export function contactForm(owner: Owner): ContactForm {
  const form = fieldForm({
    refusals: contactRefusals,
    load: async (visit: Visit) => {
      const [application, personId] = [await owner.load(visit), await hiddenField(visit, 'person')];
      if ((await hiddenFromDemo(visit)).has(personId)) throw new Stop('NOT_FOUND');
      return { application, personId };
    },
    fields: {
      isGiven: ask
        .hidden()
        .map((answer) => answer === 'yes')
        .named('answer'),
    },
    form: (_, { application, personId }) => ({
      path: application.path,
      hidden: { act: 'contact', person: personId },
      button: '',
    }),
    mails: { to: colleagueWords.mailed },
    act: (visit, { application, personId }, { values, key }) =>
      owner.answer(actionContextOf(visit), {
        application,
        isGiven: values.isGiven,
        once: key,
        findContact: async (ctx) => {
          const need = (await contactNeeds(ctx, [application])).get(application.id);
          return (await possibleContacts(ctx, application, need)).find((one) => one.personId === personId);
        },
      }),
    back: (_, { application }) => application.path,
  });
  return {
    postOn: (page) => form.postOn(page),
    notice: async (visit, application, after) => {
      const need = (await contactNeeds(visit.ctx, [application])).get(application.id);
      if (!need) return null;
      const w = inLang(colleagueWords, visit.lang);
      const hidden = await hiddenFromDemo(visit);
      const contacts = (await possibleContacts(visit.ctx, application, need)).filter(
        (one) => !hidden.has(one.personId),
      );
      const give = { label: w.give, kind: 'secondary', name: 'answer', value: 'yes' } as const;
      const decline = { label: w.decline, kind: 'quiet', name: 'answer', value: 'no' } as const;
      return (
        <Notice kind="warning" title={need.isLost ? w.lost : w.asked} text={need.isLost && w.lostText}>
          {contacts.map(({ personId, name, email, hasAsked }) => (
            <div key={personId} class="stack" data-gap="small">
              <p>{(hasAsked ? w.managerAsks : w.manager)(`${name} (${email})`)}</p>
              <form.Form
                visit={visit}
                thing={{ application, personId }}
                about={name}
                button={hasAsked ? [give, decline] : give}
              />
            </div>
          ))}
          {after}
        </Notice>
      );
    },
  };
}
