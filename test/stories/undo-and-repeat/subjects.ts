import { attendees } from './attendees.ts';
import { directory } from './directory.ts';
import { dues } from './dues.ts';
import { missions } from './missions.ts';
import { people } from './people.ts';
import { settings } from './settings.ts';
import type { Subject } from './subject.ts';

export const subjects: Readonly<Record<string, Subject<unknown>>> = {
  people,
  dues,
  missions,
  directory,
  attendees,
  settings,
};
