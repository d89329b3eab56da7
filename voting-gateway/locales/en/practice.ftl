# The title of a practice's copy of an election or a meeting.
practice-title = PRACTICE: { $title }
# It takes a place on the ballot that is kept for nominees.
practice-nominee = Invented nominee { $number }

# The banner on every page of a practice.
practice-name = Practice
practice-banner = Nothing here counts, and no member is emailed.
practice-page = Practice page
