/** The organisers' pages for one meeting. */
import type { ComponentType } from 'react';
import { useParams } from 'wouter';
import './chair.css';
import { NotFound } from '../../NotFound';
import { type LoadedMeeting, MeetingLoader } from '../frame/MeetingFrame';
import { MinutesTab } from './after/MinutesTab';
import { NextMeeting } from './after/NextMeeting';
import { Secretary } from './after/Secretary';
import { Chair } from './Chair';
import { Door } from './Door';
import { EditMeeting, MeetingForm } from './MeetingForm';
import { MembersTab } from './MembersTab';

const TABS = new Map<string | undefined, ComponentType<LoadedMeeting>>([
  [undefined, Chair],
  ['members', MembersTab],
  ['door', Door],
  ['minutes', MinutesTab],
]);

export default function Meetings() {
  const { id = '', view } = useParams();
  if (view === 'edit') return <EditMeeting id={id} />;
  if (view === 'secretary') return <Secretary id={id} />;
  if (view === 'copy') return <NextMeeting id={id} />;
  if (id === 'new' && view === undefined) return <MeetingForm />;
  const Tab = TABS.get(view);
  return Tab ? <MeetingLoader id={id}>{(loaded) => <Tab {...loaded} />}</MeetingLoader> : <NotFound />;
}
