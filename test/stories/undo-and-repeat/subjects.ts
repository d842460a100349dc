import { attendees } from './attendees.ts';
import { directory } from './directory.ts';
import { dues } from './dues.ts';
import { missions } from './missions.ts';
import { people } from './people.ts';
import { settings } from './settings.ts';
import { sheet } from './sheet.ts';
import type { Subject } from './subject.ts';

export const subjects: Readonly<Record<string, Subject<unknown>>> = {
  people,
  dues,
  sheet,
  missions,
  directory,
  attendees,
  settings,
};
