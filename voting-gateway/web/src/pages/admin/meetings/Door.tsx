/** The door's tab, for those who run the meeting. */
import { type LoadedMeeting, MeetingFrame } from '../frame/MeetingFrame';
import { DoorDesk } from './DoorDesk';

export function Door(loaded: LoadedMeeting) {
  return (
    <MeetingFrame {...loaded} tab="door" hasOwnAction={loaded.meeting.phase === 'open'}>
      <DoorDesk meeting={loaded.meeting} />
    </MeetingFrame>
  );
}
