# The title of a practice's copy of an election or a meeting.
practice-title = PRACTICE: { $title }

# The banner on every page of a practice.
practice-name = Practice
practice-banner = Nothing here counts, and no member is emailed.
practice-page = Practice page
