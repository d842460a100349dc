// Proposes the browser's time zone on the set-up form, and unfolds the question so that the choice is seen.
import { localTimeZone, parseTimeZone } from '#kit/dates/time-zones.ts';

export function startZoneProposal(): void {
  document.addEventListener('turbo:load', () => {
    const select = document.querySelector<HTMLSelectElement>(
      'form[data-proposes-zone] select[name=timeZone]',
    );
    if (!select?.selectedOptions[0]?.defaultSelected) return;
    const timeZone = localTimeZone();
    // A zone may have two names, such as Asia/Calcutta and Asia/Kolkata.
    const proposed = [...select.options].find(({ value }) => parseTimeZone(value) === timeZone);
    if (!proposed || proposed.selected) return;
    for (const option of select.options) option.defaultSelected = option === proposed;
    select.closest('details')?.setAttribute('open', '');
  });
}
